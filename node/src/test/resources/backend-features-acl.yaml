rules:
  - allow: all
    topics: ["#"]
  - deny: all
    topics: ["secret/#"]
