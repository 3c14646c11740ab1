import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList, capitalize, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Deed, Gate, Proposal, Slot } from '../types.ts'

/** A proposal, and the majority that chose it. */
type Choice = Proposal & { nodes: readonly string[] }

const named = ({ gate, number }: Proposal): string => `${gate} #${number}`
const who = (nodes: readonly string[]): string => (nodes.length === 0 ? 'Nobody' : formatList(nodes))

function did(deed: Deed): string {
  const flight = `flight ${deed.flight}`
  switch (deed.kind) {
    case 'promise':
      return `You promised ${deed.number} for ${flight}.`
    case 'accept':
      return `You accepted ${deed.number} for ${flight}.`
    case 'no':
      return `You said no to ${deed.number} for ${flight}.`
    case 'propose':
      return `You proposed ${deed.gate} for ${flight}. ${
        deed.highest === null
          ? `No gate was reported${deed.gate === deed.wish ? '' : `, and your client wanted ${deed.wish}`}.`
          : `The highest report was ${deed.highest.gate}.`
      }`
    case 'answer':
      return `You said ${deed.gate} for ${flight}.`
    case 'again':
      return `After ${formatSecondsWithUnit(deed.waitedMs, 'whole')} you asked again for ${flight}.`
  }
}

function note(deed: Deed): string {
  switch (deed.kind) {
    case 'propose':
      return `I have ${deed.promises} promises. ${
        deed.highest === null ? 'None reports a gate.' : `The highest reports ${deed.highest.gate}.`
      } My client wants ${deed.wish}. I propose ${deed.gate}.`
    case 'answer':
      return `${deed.isTold ? 'A peer told me what is chosen' : `${deed.accepted} accepted`}. I say ${deed.gate}.`
    case 'again':
      return `No majority after ${formatSecondsWithUnit(deed.waitedMs, 'whole')}. I ask again.`
    default:
      return `${deed.promised === 0 ? 'I have no promise' : `My promise is ${deed.promised}`}. I ${
        deed.kind === 'no' ? 'say no to' : deed.kind
      } ${deed.number}.`
  }
}

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    accepted: (flight: number): string => `How many nodes have accepted a gate for flight ${flight} by now?`,
    howMany: ['None', 'A minority', 'A majority'],
    higher: (flight: number, promised: number): string =>
      `Your promise for flight ${flight} is ${promised}. Has anybody promised more?`,
    clients: 'Does a client wait at another node now?',
    noYes: ['No', 'Yes'],
  },
  did,
  rests: (min: string, max: string): string => `You set a rest of ${min} to ${max}.`,
  was: {
    chosen: (gate: Gate): string => `${capitalize(gate)} was chosen.`,
    anyGate: (nodes: readonly string[]): string => `${who(nodes)} had accepted a gate.`,
    held: (nodes: readonly string[]): string => `${who(nodes)} had accepted it.`,
    highest: (number: number): string => `The highest promise was ${number}.`,
    promised: (number: number): string => (number === 0 ? 'You had promised nothing.' : `Your promise was ${number}.`),
    onlyLower: 'Say no only to a lower number.',
    lower: 'A lower number gets a no.',
    clientsAt: (nodes: readonly string[]): string => `${who(nodes)} had a client.`,
    tryTakes: 'A try needs two trips there and back, with no higher number between them.',
    peer: ({ flight, accepted }: Slot): string =>
      `Flight ${flight}: ${accepted === null ? 'no gate' : named(accepted)}.`,
  },
  /** The picture below a headline. */
  scene: {
    disks: (flight: number): string => `what each node had accepted for flight ${flight}.`,
    majorities: (first: Choice, second: Choice): string =>
      `${formatList(first.nodes)} had chosen ${named(first)}. Then ${formatList(second.nodes)} chose ${named(second)}.`,
    part: (choices: readonly Proposal[]): string =>
      choices.length === 0
        ? 'In neither majority.'
        : `In ${choices.length === 1 ? 'one majority' : 'both majorities'}: ${choices.map(named).join(', then ')}.`,
  },
  /** What was believed, and what was. */
  headlines: {
    ownGate: (gate: Gate, highest: Proposal) => [`You proposed ${gate}.`, `The highest report was ${highest.gate}.`],
    twoGates: (flight: number): string => `Now flight ${flight} has two gates.`,
    tooSoon: (gate: Gate, promises: number) => [`You proposed ${gate}.`, `Only ${promises} had promised.`],
    broken: (promised: number, number: number) => [`You promised ${promised}.`, `Then you accepted ${number}.`],
    guessed: (gate: Gate) => [`You told a client ${gate}.`, 'You had heard no majority.'],
    tooLate: (wish: Gate, chosen: Gate) => [`Your client wanted ${wish}.`, `${capitalize(chosen)} was chosen already.`],
  },
  botLog: { note, inMemory: 'I keep it in memory.' },
}

export type DebriefWords = Translation<typeof debrief>
