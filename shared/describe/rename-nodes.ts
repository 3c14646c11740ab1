// The coach's examples are scripted for node A, but a student may play any node. Running a script at another seat would
// change the example, because vectors, ballots, replicas and roles depend on the order of the nodes. So the example
// runs at A, and only the letters that the student reads are replaced.

import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId } from '../sim/model/types.ts'
import type { Board, Handle } from '../sim/model/view/board.ts'

/** The letter of one of an example's five nodes, alone or in an id such as B2. */
const NODE_LETTER = /(?<!\p{L})[A-E](?!\p{L})/gu
/** What precedes the first word of a sentence. */
const SENTENCE_START = /(^|[.?!]\**\s)\**$/u
const NEXT_WORD = /^\s\**\p{L}/u

/** Tests for the word "A", as in "A lease expires". An example therefore starts no sentence with the bare letter. */
const isWord = (text: string, index: number): boolean =>
  text[index] === 'A' && SENTENCE_START.test(text.slice(0, index)) && NEXT_WORD.test(text.slice(index + 1))

/** Returns a text about node A as it reads for `ownNode`. The peers take the other letters, in alphabetical order. */
export function renameNodes(text: string, ownNode: NodeId): string {
  const letters = [ownNode, ...NODE_IDS.filter(id => id !== ownNode)]
  return text.replace(NODE_LETTER, (letter, index: number) =>
    isWord(text, index) ? letter : (letters[NODE_IDS.indexOf(letter)] ?? letter),
  )
}

/** Applies `renameNodes` to all text of a board. Its keys, actions and `node`s stay as they are. */
export function renameBoard({ summary, decidingFacts, marks }: Board, ownNode: NodeId): Board {
  const rename = (text: string): string => renameNodes(text, ownNode)
  const renameHandle = (handle: Handle): Handle => ({
    ...handle,
    label: rename(handle.label),
    ...(handle.valueText !== undefined && { valueText: rename(handle.valueText) }),
    ...(handle.kind === 'drag' && { targets: handle.targets.map(one => ({ ...one, label: rename(one.label) })) }),
  })
  return {
    summary: rename(summary),
    ...(decidingFacts !== undefined && { decidingFacts: rename(decidingFacts) }),
    marks: marks.map(mark => ({
      ...mark,
      shapes: mark.shapes.map(shape => (shape.kind === 'text' ? { ...shape, text: rename(shape.text) } : shape)),
      ...(mark.handle && { handle: renameHandle(mark.handle) }),
    })),
  }
}
