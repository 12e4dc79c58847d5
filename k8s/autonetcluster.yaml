# The kind of object that "autonet operator" keeps. An administrator adds it once, for all namespaces:
#   kubectl apply -f k8s/autonetcluster.yaml
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: autonetclusters.autonet.computer
spec:
  group: autonet.computer
  scope: Namespaced
  names: {kind: AutonetCluster, listKind: AutonetClusterList, plural: autonetclusters, singular: autonetcluster}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
      additionalPrinterColumns:
        - {name: Phase, type: string, jsonPath: .status.phase}
        - {name: Wanted, type: integer, jsonPath: .spec.replicas}
        - {name: Ready, type: integer, jsonPath: .status.ready}
        - {name: Certified, type: date, jsonPath: .status.certified}
        - {name: Backup, type: date, jsonPath: .status.lastBackup}
        - {name: Message, type: string, jsonPath: .status.message, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [replicas]
              properties:
                replicas:
                  description: How many nodes there are to be.
                  type: integer
                  minimum: 1
                  maximum: 1000
                quorum:
                  description: The least number of nodes. Fewer are refused, whoever asks for them.
                  type: integer
                  minimum: 1
                  maximum: 1000
                  default: 2
              x-kubernetes-validations:
                - rule: self.replicas >= self.quorum
                  message: "BELOW_QUORUM: replicas is less than quorum; ask for at least as many nodes, or lower quorum first"
            status:
              type: object
              properties:
                phase:
                  description: Ready, Scaling, Updating, Waiting for nodes, or Held until somebody changes something.
                  type: string
                message: {description: What is done or waited for, type: string}
                observedGeneration: {type: integer}
                replicas: {description: How many nodes the StatefulSet keeps, type: integer}
                ready: {description: How many of them serve, type: integer}
                updated: {description: How many run what the StatefulSet says now, type: integer}
                selector: {description: The labels of the nodes, type: string}
                certified: {description: Up to when the newest checkpoint covers all logs, type: string, format: date-time}
                lastBackup: {description: When the newest backup was complete, type: string, format: date-time}
                nodes:
                  type: array
                  items:
                    type: object
                    properties:
                      name: {type: string}
                      ready: {type: boolean}
                      updated: {type: boolean}
                      shards: {description: How many shards it hosts, type: integer}
