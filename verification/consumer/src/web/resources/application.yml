server:
  address: 127.0.0.1
  port: 0
# Most of the requests are wrong on purpose.
logging.level:
  org.apache.catalina: "off"
  org.springframework.web: error
