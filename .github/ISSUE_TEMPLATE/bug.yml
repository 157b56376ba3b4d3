name: Bug
description: Something does not do what its documentation says
labels: [ bug ]
body:
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: The sequence of events helps most, with failures of members and of the network. A test or a small project is best.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Of this project, of Spring Boot and of Java
      placeholder: atomix 0.1.0, Spring Boot 4.2.1, Java 25.0.3
    validations:
      required: true
  - type: input
    id: size
    attributes:
      label: Cluster
      description: How many members and how many clients, and where they run
      placeholder: 3 members and 10 clients, Kubernetes
    validations:
      required: true
  - type: textarea
    id: actuator
    attributes:
      label: Output of `/actuator/atomix`
      description: From each member that answers, as near to the problem as possible. Remove what is confidential.
      render: json
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Log
      description: Of all members around the time, and the configuration under `atomix`
      render: text
