// The names that the formats `node` and `nodes` print. Missions format their text without knowing who plays, and a
// student's page supplies the names around that call. Everywhere else a node keeps its letter, so no name can reach a
// recording, a stored story or the projector view.

type NodeNames = { readonly [node: string]: string }

let names: NodeNames = {}

/** Calls `format`, which must be synchronous. Messages that it formats print these names in place of the letters. */
export function withNodeNames<T>(nodeNames: NodeNames, format: () => T): T {
  const outer = names
  names = nodeNames
  try {
    return format()
  } finally {
    names = outer
  }
}

/** Returns the name that the enclosing `withNodeNames` gives a node, if any. */
export const nameOfNode = (node: string | number): string | undefined =>
  Object.hasOwn(names, node) ? names[node] : undefined
