before_install:
  - sdk install java 25.0.3-tem
  - sdk use java 25.0.3-tem
  - sdk install maven 3.10.3
install:
  - mvn -B -Pquick -Dmaven.test.skip -pl atomix-spring-boot-bom,atomix-spring-boot-starter-test -am install
