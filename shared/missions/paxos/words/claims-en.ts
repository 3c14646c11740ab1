import { formatList } from '../../../i18n/format.ts'
import { formatSeconds } from '../../../invariants/common/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'

export type InvariantsWords = {
  readonly [C in 'agreement' | 'chosen-before-said' | 'promise-kept' | 'adopt-highest' | 'validity']: InvariantText
}

export const english: InvariantsWords = {
  agreement: {
    statement: 'At most one gate is chosen for a flight.',
    prevention: 'Keep your promises, and propose the reported gate with the highest number.',
    sentence: v =>
      `Flight ${v['flight']} has two gates. ${formatList(v['firstNodes'] as string[])} accepted ${v['first']} #${v['firstNumber']}. Then ${formatList(v['secondNodes'] as string[])} accepted ${v['second']} #${v['secondNumber']}.`,
  },
  'chosen-before-said': {
    statement: 'A client is told a gate only after a majority had it on disk, with the same number.',
    prevention: 'Wait until a majority has said "accepted". Say "accepted" only when it is on your disk.',
    sentence: v =>
      `${v['node']} told a client ${v['gate']} for flight ${v['flight']} at ${formatSeconds(v['atMs'])}. No majority had written that gate to disk with the same number.`,
  },
  'promise-kept': {
    statement: 'No node accepts a number below its promise, crashes included.',
    prevention: 'Write each promise to disk before you send it, and say no to every lower number.',
    sentence: v =>
      `${v['node']} promised ${v['promised']} for flight ${v['flight']}, and then accepted ${v['number']}.`,
  },
  'adopt-highest': {
    statement: 'A proposal has the promises of a majority, and the gate of their highest report if there is one.',
    prevention: 'Wait for a majority of promises. If any reports a gate, propose the one with the highest number.',
    sentence: v =>
      `${v['node']} proposed ${v['gate']} #${v['number']} for flight ${v['flight']}. ${
        v['reported'] === null
          ? `It had ${v['promises']} of the ${v['majority']} promises that it needed.`
          : `No majority of its ${v['promises']} promises allowed that: the highest report was ${v['reported']} #${v['reportedNumber']}.`
      }`,
  },
  validity: {
    statement: 'A chosen gate is one that a client wanted for that flight.',
    prevention: 'If no promise reports a gate, propose the one that your client wants.',
    sentence: v =>
      `${v['node']} proposed ${v['gate']} #${v['number']} for flight ${v['flight']}, and it came to be chosen. No client had wanted that gate.`,
  },
}
