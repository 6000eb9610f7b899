crds:
  enabled: true
alertmanager:
  config:
    route: {receiver: nobody}
    receivers: [{name: nobody}]
    templates: [/etc/alertmanager/config/*.tmpl]
