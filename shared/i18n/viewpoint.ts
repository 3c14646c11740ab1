// Whom a mission's text is for. A board calls its node "you", which is wrong when somebody else looks at it. Any
// message can therefore select on the argument `player`, which no caller passes. It is `you`, except within
// `asOnlookerOf`. See docs/contributors/text.md.

/** The value of `player` for a reader who plays the node. */
export const YOU = 'you'

let player: string = YOU

/** Calls `format`, which must be synchronous. Messages that it formats speak of `node` in the third person. */
export function asOnlookerOf<T>(node: string, format: () => T): T {
  const outer = player
  player = node
  try {
    return format()
  } finally {
    player = outer
  }
}

/** Returns the node of the enclosing `asOnlookerOf`, or else `you`. */
export const currentPlayer = (): string => player
