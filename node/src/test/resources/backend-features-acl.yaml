rules:
  - allow: all
    topics: ["#", "$sparkplug/#"]
  - deny: all
    topics: ["secret/#"]
  - deny: subscribe
    topics: ["spBv1.0/secret/#"]
  - client: [denied-true, denied-false, denied-busy-true, denied-busy-false]
    deny: subscribe
    topics: ["spBv1.0/jobs/#"]
