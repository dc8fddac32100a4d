config: {cluster: {tls: {allowPlaintext: true}}}
