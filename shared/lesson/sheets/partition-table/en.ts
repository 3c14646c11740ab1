import { formatList, capitalize, formatProgress } from '../../../i18n/format.ts'
import type { SheetText } from '../worksheet.ts'
import { holdersOf } from './schema.ts'
import type { Answers, CriterionCode, StateKind, ReplicaState } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Four moments in a partition. Classify each row, and say how you would repair it, or why it needs no repair.',
  prefillDescription: 'From your round it takes the writes that were made during a partition.',
  rubric: {
    minimum: 'Four different states, each classified.',
    target: 'Each repair would work, and says who does it and when.',
    excellent: 'One row says what a read during the repair returns, or which of two repairs must come first.',
  },
  criteria: {
    marked: ({ actual, required }) => `${formatProgress(actual, required)} states classified`,
    explained: ({ actual, required }) => `${formatProgress(actual, required)} with a repair or a reason`,
  },
  example: {
    rows: [
      {
        state: '',
        verdict: 'safe',
        explanation:
          'Nothing was acknowledged yet. B keeps sending 2 until three disks have it, and only then answers.',
      },
      {
        state: '',
        verdict: 'repair',
        explanation:
          'C sends 7 to a third node as soon as it can. Until then a read that asks A, B and D misses it, and returns 4.',
      },
      {
        state: '',
        verdict: 'safe',
        explanation: 'Every read sees 2, so the replicas need nothing. The client must read y before it writes again.',
      },
      {
        state: '',
        verdict: 'repair',
        explanation:
          'Reads are right, but one lost disk leaves only two replicas of 5. D sends it to C and E now that it can.',
      },
    ],
  },
}

/** Describes a row's state in a sentence or two, with emphasis between asterisks. `own` is the reader's node. */
function describeState(state: ReplicaState, own: string | null): string {
  const name = (node = ''): string => (node === own ? 'you' : node)
  const names = (nodes: readonly string[]): string => formatList(nodes.map(name))
  const { subject, other, isRefused } = state
  const { have, lack } = holdersOf(state)
  const [value, otherValue] = [subject.value, other?.value].map(rawValue => `*${rawValue ?? 'nothing'}*`)
  const stored = `${name(subject.coordinator)} told the client: *stored*.`
  const unserved = isRefused ? `${name(subject.coordinator)} told the client: *failed*.` : 'the client got *no answer*.'
  const only = `only ${names(have)} had ${value}.`
  const sentences: { [kind in StateKind]: string[] } = {
    behind: [`${names(have)} had ${value}; ${names(lack)} did not yet.`, stored],
    'too-few': [only, stored],
    'old-read': [
      `${value} was already confirmed.`,
      `${name(other?.coordinator)} answered a later read with ${otherValue}.`,
    ],
    'half-done': [only, unserved],
    rivals: [
      `${name(subject.coordinator)} wrote ${value}, ${name(other?.coordinator)} wrote ${otherValue}.`,
      'neither write knew of the other.',
    ],
    'done-untold': [`${names(have)} had ${value}.`, unserved],
    'under-way': [`so far ${only}`, 'the client was still waiting.'],
    nowhere: [`${name(subject.coordinator)} had to write ${value}, but no replica stored it.`, unserved],
    healed: ['the partition had just ended.', `${names(have)} had ${value}; ${names(lack)} still did not.`],
  }
  return sentences[state.kind].map(capitalize).join(' ')
}

/** Model answers for graders, by kind of state. */
const modelAnswers: { [kind in StateKind]: string } = {
  behind:
    'Safe if R + W > N: every read sees the new value. Read repair or anti-entropy updates the rest after the partition.',
  'too-few':
    'Repair: a read can miss what was acknowledged. A replica that has it sends it to more nodes as soon as it can.',
  'old-read': 'Repair: consistency is already violated. Propagate the newer value, and choose R + W > N.',
  'half-done':
    'Repair: some reads see it and others do not. A read that sees it writes it to W nodes before it answers.',
  rivals:
    'Repair: after the partition all nodes keep the higher version, and one write is lost. Or keep both, and merge.',
  'done-untold': 'The replicas are safe. The client does not know it, and must read before it writes again.',
  'under-way': 'Safe for now: nothing was acknowledged. The coordinator keeps sending until W disks have it.',
  nowhere: 'Safe: no replica changed, and nothing was acknowledged. The client retries.',
  healed: 'Safe for reads if R + W > N. A replica that has it should now send it to the rest, before a disk is lost.',
}

export const text = {
  ...common,
  describeState,
  modelAnswers,
  modelTitle: 'A good answer:',
  valuesOf: 'values of',
  legend: 'Under each node is the value on its disk. The newest is in a box.',
  tooFew: (own: number) =>
    `Your round had only ${own} such ${own === 1 ? 'moment' : 'moments'}, so the rest are examples.`,
  verdicts: { safe: 'Safe to leave', repair: 'To be repaired' },
  row: (n: number) => `Row ${n}`,
  how: 'Your repair, or your reason:',
  howHint: 'One sentence: why is it safe, or how do you repair it? Then press Enter.',
  change: 'change',
  partition: 'the partition',
  replica: (node: string, value: string | null) => `${node} has ${value ?? 'nothing'}`,
  newest: 'the newest',
  add: 'Add a state of your own',
  state: 'Your state',
  stateHint: 'Who has what, and what was the client told?',
  remove: 'remove this row',
}
export type PartitionText = typeof text
