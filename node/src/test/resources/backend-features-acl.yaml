rules:
  - allow: all
    topics: ["#", "$sparkplug/#"]
  - deny: all
    topics: ["secret/#"]
  - deny: subscribe
    topics: ["spBv1.0/secret/#"]
