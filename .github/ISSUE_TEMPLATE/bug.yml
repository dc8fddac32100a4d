name: Bug report
description: Carillon crashes, loses or repeats messages, or contradicts its manual
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Issues are public. Report vulnerabilities under **Security → Report a vulnerability**, and remove secrets from what you paste.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `carillon --version`, or the commit.
    validations:
      required: true
  - type: textarea
    id: behavior
    attributes:
      label: Expected and actual behavior
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Include the client library, MQTT version, QoS and session type. For a simulator failure, its replay command is enough.
    validations:
      required: true
  - type: textarea
    id: deployment
    attributes:
      label: Deployment
      description: The installation method, number of nodes, memory, and settings that differ from the defaults.
  - type: textarea
    id: diagnostics
    attributes:
      label: Diagnostics
      description: Node logs and the output of `carillonctl doctor`. For a missing message, also `carillonctl explain`.
      render: text
