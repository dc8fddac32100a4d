name: Feature request
description: Propose a feature, or the removal of a limitation
labels: [enhancement]
body:
  - type: textarea
    id: problem
    attributes:
      label: Problem
      description: What are you trying to do, and with how many clients and messages?
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: The behavior that you want, and any workarounds that you have tried.
