import { capitalize, formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { parseNodes } from './state.ts'
import type { AcceptorState, Decision, Gate, Message, Paxos, Proposal, Report } from './state.ts'

const formatProposal = (report: Report): string => (report === null ? 'nothing' : `${report.gate} #${report.number}`)

const lesson: Lesson = {
  brief:
    'Each flight needs one gate, for ever. Every try has a number. A gate is chosen when a majority accepts it with the same number, even if nobody hears that. So first ask a majority to promise: no lower numbers. Two majorities always share a node, so somebody reports any chosen gate. Propose the reported gate with the highest number.',
  ruleCard: {
    title: 'Rules of one gate',
    rules: [
      { strong: 'Below your promise? Say no.', rest: 'Else promise, or accept.' },
      { strong: 'Get promises from a majority', rest: 'before you propose. You count too.' },
      { strong: 'Did any report a gate?', rest: 'Propose that of the highest number. Else your client’s.' },
      { strong: 'Chosen', rest: 'is what a majority accepted with the same number.' },
      { strong: 'No majority? Rest', rest: 'until your ring ends, then ask again.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Nobody leads. Who has a client proposes, and all accept. Clients of one flight want different gates.',
    },
    {
      atMs: 25_000,
      cue: 'Make one node slow. Its letters come when higher numbers have been promised.',
      faultType: 'latency',
      question: 'You promised 23. Now "accept north #14" arrives. What do you do?',
      answers: ['Accept: it was sent first', 'Accept if I have no gate yet', 'Say no'],
    },
    {
      atMs: 110_000,
      cue: 'Cut off a minority. It can ask, but it cannot choose. Afterwards it learns the gate from the promises.',
      faultType: 'partition',
      question: 'Three of five promise. They report nothing, south #14, and west #22. What do you propose?',
      answers: ['My client’s gate', 'South', 'West'],
    },
    {
      atMs: 175_000,
      cue: 'Cut the power of some nodes. Their tries are gone. Their promises and gates are on disk.',
      faultType: 'power-cut',
    },
    {
      atMs: 210_000,
      cue: 'Make a node slow again. Look for two proposers who beat each other with higher numbers.',
      faultType: 'latency',
      question: 'Two proposers beat each other again and again. What can go wrong?',
      answers: ['Two gates are chosen', 'It takes long, perhaps for ever', 'Nothing'],
    },
  ],
  questions: [
    {
      question: 'One promise of three reports south. The other two nodes are silent. Why must you propose south?',
      facts: 'adopt-highest',
      answers: ['South is chosen', 'South may be chosen', 'South was wanted first'],
    },
    {
      question: 'At which moment is a gate chosen?',
      facts: 'chosen-before-said',
      answers: ['A majority has promised', 'A majority has accepted one number', 'The proposer hears of it'],
    },
    {
      question:
        'North is chosen with number 12. Later a proposal with number 35 is accepted too. Which gate does it have?',
      facts: 'agreement',
      answers: ['North', 'The gate that its client wants', 'Nobody can know'],
    },
    {
      question: 'Real systems elect one proposer. What happens if two believe that they are the one?',
      facts: 'tries',
      answers: ['Two values may be chosen', 'It may be slow, but it stays safe', 'Acceptors must stop'],
    },
  ],
  glossary: {
    consensus: 'Nodes agree on one value, and it never changes.',
    proposer: 'A node that asks for promises, and then proposes a value with its number.',
    acceptor: 'A node that promises and accepts. It keeps both on disk.',
    'proposal number': 'It puts tries in order. Its last digit is the seat, so no two nodes use the same.',
    promise: 'An acceptor will accept no lower number. It also reports the last proposal that it accepted.',
    chosen: 'Accepted by a majority with the same number. It can be true before any node knows it.',
    'duelling proposers':
      'Each beats the other with a higher number before it can finish. That costs time, never safety.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  agreement: {
    statement: 'At most one gate is chosen for a flight.',
    prevention: 'Keep your promises, and propose the reported gate with the highest number.',
    sentence: values =>
      `Flight ${values['flight']} has two gates. ${formatList(parseNodes(values['firstNodes']))} accepted ${values['first']} #${values['firstNumber']}. Then ${formatList(parseNodes(values['secondNodes']))} accepted ${values['second']} #${values['secondNumber']}.`,
  },
  'chosen-before-said': {
    statement: 'A client is told a gate only after a majority had it on disk, with the same number.',
    prevention: 'Wait until a majority has said "accepted". Say "accepted" only when it is on your disk.',
    sentence: values =>
      `${values['node']} told a client ${values['gate']} for flight ${values['flight']} at ${formatSecondsWithUnit(Number(values['atMs']), 'exact')}. No majority had written that gate to disk with the same number.`,
  },
  'promise-kept': {
    statement: 'No node accepts a number below its promise, crashes included.',
    prevention: 'Write each promise to disk before you send it, and say no to every lower number.',
    sentence: values =>
      `${values['node']} promised ${values['promised']} for flight ${values['flight']}, and then accepted ${values['number']}.`,
  },
  'adopt-highest': {
    statement: 'A proposal has the promises of a majority, and the gate of their highest report if there is one.',
    prevention: 'Wait for a majority of promises. If any reports a gate, propose the one with the highest number.',
    sentence: values =>
      `${values['node']} proposed ${values['gate']} #${values['number']} for flight ${values['flight']}. ${
        values['reported'] === null
          ? `It had ${values['promises']} of the ${values['majority']} promises that it needed.`
          : `No majority of its ${values['promises']} promises allowed that: the highest report was ${values['reported']} #${values['reportedNumber']}.`
      }`,
  },
  validity: {
    statement: 'A chosen gate is one that a client wanted for that flight.',
    prevention: 'If no promise reports a gate, propose the one that your client wants.',
    sentence: values =>
      `${values['node']} proposed ${values['gate']} #${values['number']} for flight ${values['flight']}, and it came to be chosen. No client had wanted that gate.`,
  },
}

function messageCard(from: string, message: Message): string {
  const { flight, number: ballot } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} asks: promise ${ballot}, flight ${flight}`
    case 'accept':
      return `${from} asks: accept ${formatProposal(message)}, flight ${flight}`
    case 'promise':
      return `${from} promises ${ballot}, flight ${flight}`
    case 'accepted':
      return `${from} accepted ${formatProposal(message)}, flight ${flight}`
    case 'no':
      return `${from} says no to ${ballot}, flight ${flight}`
    case 'chosen':
      return `${from} says: ${message.gate} is chosen for flight ${flight}`
  }
}

const view = {
  role: 'you propose and accept',
  flight: (flight: number): string => `flight ${flight}`,
  operation: (flight: number, requested: Gate): string => `gate of flight ${flight}, wants ${requested}`,
  reply: (flight: number, gate: Gate): string => `flight ${flight}: ${gate}`,
  message: messageCard,
  acceptorState: ({ promised, accepted }: AcceptorState): string =>
    promised === 0
      ? 'You have promised nothing.'
      : `You promised ${promised}, and accepted ${formatProposal(accepted)}.`,
  reported: (report: Report): string => `It had accepted ${formatProposal(report)}.`,
  rejectorPromise: (ballot: number): string => `Its promise is ${ballot}.`,
  clientWants: (requested: Gate): string => `The client wants ${requested}.`,
  promiseCount: (count: number, total: number, ballot: number): string => `${count} of ${total} promised ${ballot}.`,
  waitFor: (majority: number): string => `Wait for ${majority}.`,
  preempted: (promised: number, ballot: number): string => `${promised} beat your ${ballot}.`,
  backOff: 'Rest, so that your rival can finish.',
  backOffPastDeadline: 'Rest, even if this client leaves: a new number would stop your rival too.',
  retryNow: 'Ask again.',
  chosenByReports: (proposal: Proposal): string => `A majority reported ${formatProposal(proposal)}: it is chosen.`,
  timesOutIn: (flight: number, time: string): string => `Your client for flight ${flight} leaves in ${time}.`,
  acceptCount: (count: number, total: number, proposal: Proposal): string =>
    `${count} of ${total} accepted ${formatProposal(proposal)}.`,
  chosenByPeer: (proposal: Proposal): string => `A peer says that a majority accepted ${formatProposal(proposal)}.`,
  readyToPropose: (count: number, total: number, ballot: number, reportedCount: number): string =>
    `${count} of ${total} promised you ${ballot}, and ${reportedCount === 0 ? 'none' : reportedCount} of them had accepted a gate.`,
  attemptEnds: (flight: number): string => `your try for flight ${flight} ends`,
  backoffEnds: (flight: number): string => `your rest for flight ${flight} ends`,
  retryDue: (flight: number, time: string): string => `Flight ${flight}: no majority after ${time}.`,
  badge: (acceptor: AcceptorState | null): string =>
    acceptor === null
      ? 'no promise yet'
      : `flight ${acceptor.flight}: ${acceptor.accepted === null ? `promised ${acceptor.promised}` : formatProposal(acceptor.accepted)}`,
  flights: {
    title: 'Your last flights',
    head: ['Flight', 'Promise', 'Accepted', 'Chosen'],
    empty: 'You have promised nothing yet.',
    proposal: ({ gate, number: ballot }: Proposal): string => `${gate} #${ballot}`,
    gate: (gate: Gate | null): string => gate ?? '?',
  },
}

const drawing = {
  notPrepared: (flight: number): string => `Flight ${flight}: you have asked nobody yet.`,
  promiseCount: (flight: number, count: number, total: number, ballot: number): string =>
    `Flight ${flight}: ${count} of ${total} promised you ${ballot}. They had accepted:`,
  acceptCount: (flight: number, count: number, total: number, gate: string): string =>
    `Flight ${flight}: ${count} of ${total} accepted ${gate}.`,
  chosenByPeer: (flight: number, gate: string, ballot: number): string =>
    `Flight ${flight}: ${gate} #${ballot} was chosen.`,
  nothing: 'nothing',
  beforeBallot: (ballot: number): string => `before #${ballot}`,
  ballot: (ballot: number): string => `#${ballot}`,
  silent: 'no answer',
  rejected: 'no',
  rejectorPromise: (promised: number): string => `has ${promised}`,
  inBothMajorities: (nodes: readonly string[]): string => `${formatList(nodes)}: in both majorities`,
  othersMayHaveChosen: 'Those who have not promised may have chosen a gate already.',
  noneAccepted: 'A majority had accepted nothing, so no lower number can win.',
  tooFewAccepted: 'Too few had accepted to choose a gate before you.',
  certainlyChosen: 'A majority reports the same number: that gate is chosen.',
  possiblyChosen: 'Did the nodes in the dotted box choose a gate? You cannot know.',
  needsMajority: (majority: number): string => `A gate is chosen when ${majority} accept it with the same number.`,
  preempted: (promised: number, ballot: number): string =>
    `Too many have promised more: ${promised} beat your ${ballot}.`,
  chosenByReports: (gate: string, ballot: number): string => `The promises showed it: ${gate} #${ballot} is chosen.`,
  unsafeValue: (gate: string): string => `Your promises did not allow ${gate}. Two gates may be chosen.`,
  brokenPromise: (ballot: number, promised: number): string =>
    `You accepted ${ballot} after promising ${promised}. Two gates may be chosen.`,
  staysChosen: 'Every later majority has a node that accepted it.',
  noFlight: 'Nobody has asked you for a promise yet.',
  ballotsSeen: (flight: number): string => `Flight ${flight}: the numbers that you have seen.`,
  yourPromise: 'your promise',
  pendingFrom: (node: string): string => `${node} asks`,
  from: (node: string): string => `of ${node}`,
}

const buttons = {
  promise: 'Promise',
  ballot: (ballot: number): string => `number ${ballot}`,
  accept: 'Accept',
  reject: 'Say no',
  yourPromise: (ballot: number): string => (ballot === 0 ? 'yours: none' : `yours: ${ballot}`),
  prepare: 'Ask for promises',
  withBallot: (ballot: number): string => `with the number ${ballot}`,
  propose: 'Propose',
  gateField: 'Gate',
  proposeGate: { north: 'Propose north', south: 'Propose south', west: 'Propose west' },
  warnTooFewPromises: 'No majority has promised yet. Press again to propose anyway.',
  reply: 'Tell the client',
  finalValue: (gate: string): string => `${gate}, for ever`,
  warnNotChosen: 'No majority has accepted your number yet. Press again to say it anyway.',
  retry: 'Ask again',
  retryWith: (flight: number, ballot: number): string => `flight ${flight}, with ${ballot}`,
  announce: 'Say: chosen',
  to: (nodes: readonly string[]): string => `to ${formatList(nodes)}`,
  setBackoff: 'Set your rest',
  backoffField: 'Rest between tries',
  jitterField: 'Random extra, up to',
  backoffTradeoff: 'shorter: rivals stop each other',
}

const refusals: MissionRefusalFormatters<Paxos['refusal']> = {
  'answered-already': () => 'You have answered this letter already.',
  'asked-already': () => 'You have asked for promises for this flight already.',
  'ask-first': () => 'Ask for promises first.',
  'proposed-already': () => 'This number has its gate. Another gate needs a new number.',
  'propose-first': () => 'Propose a gate first.',
  'nothing-open': () => 'No try of yours waits for a majority.',
  'nothing-to-tell': () => 'You know of no chosen gate for this flight.',
}

const actionPhrases = {
  promise: 'promises',
  accept: 'accepts a proposal',
  no: 'says no',
  prepare: 'takes a number and asks for promises',
  again: 'asks for promises again, with a higher number',
  answer: 'tells its client the gate',
  tell: 'tells its rivals what is chosen',
}

function messagePhrase(message: Message): string {
  const subject = `${message.number} for flight ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `a request to promise ${subject}`
    case 'promise':
      return `a promise of ${subject}, which reports ${message.accepted === null ? 'nothing' : `${message.accepted.gate} #${message.accepted.number}`}`
    case 'accept':
      return `a request to accept ${message.gate} #${subject}`
    case 'accepted':
      return `an "accepted" of ${message.gate} #${subject}`
    case 'no':
      return `a no to ${subject}, with the promise ${message.promised}`
    case 'chosen':
      return `the news that ${message.gate} is chosen #${subject}`
  }
}

const facts: FactText<Paxos> & { stored(node: NodeId, acceptor: AcceptorState): string } = {
  acted: (node, action) =>
    action.kind === 'set-rest'
      ? `${node} rests ${formatSecondsWithUnit(action.restMs)} between tries from now on, and up to ${formatSecondsWithUnit(action.jitterMs)} more.`
      : action.kind === 'propose'
        ? `${node} proposes ${action.gate}.`
        : `${node} ${actionPhrases[action.kind]}${'durable' in action && !action.durable ? ', and writes nothing to disk' : ''}.`,
  sent: (from, to, message) => `${from} sends ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} gets from ${from} ${messagePhrase(message)}.`,
  stored: (node, { flight, promised, accepted }) =>
    accepted?.number === promised
      ? `${node} accepts ${accepted.gate} #${promised} for flight ${flight}.`
      : `${node} promises ${promised} for flight ${flight}, and holds ${accepted === null ? 'no gate' : `${accepted.gate} #${accepted.number}`}.`,
  timerFired: node => `${node} has rested, and still has no majority.`,
}

/** A chosen proposal and the majority that accepted it. */
type Choice = Proposal & { nodes: readonly string[] }

const formatNodes = (nodes: readonly string[]): string => (nodes.length === 0 ? 'Nobody' : formatList(nodes))

function describeDecision(decision: Decision): string {
  const flight = `flight ${decision.flight}`
  switch (decision.kind) {
    case 'promise':
      return `You promised ${decision.ballot} for ${flight}.`
    case 'accept':
      return `You accepted ${decision.ballot} for ${flight}.`
    case 'no':
      return `You said no to ${decision.ballot} for ${flight}.`
    case 'propose':
      return `You proposed ${decision.gate} for ${flight}. ${
        decision.highestReport === null
          ? `No gate was reported${decision.gate === decision.requestedGate ? '' : `, and your client wanted ${decision.requestedGate}`}.`
          : `The highest report was ${decision.highestReport.gate}.`
      }`
    case 'answer':
      return `You said ${decision.gate} for ${flight}.`
    case 'again':
      return `After ${formatSecondsWithUnit(decision.waitedMs, 'whole')} you asked again for ${flight}.`
  }
}

function botLogEntry(decision: Decision): string {
  switch (decision.kind) {
    case 'propose':
      return `I have ${decision.promiseCount} promises. ${
        decision.highestReport === null ? 'None reports a gate.' : `The highest reports ${decision.highestReport.gate}.`
      } My client wants ${decision.requestedGate}. I propose ${decision.gate}.`
    case 'answer':
      return `${decision.learnedFromPeer ? 'A peer told me what is chosen' : `${decision.acceptCount} accepted`}. I say ${decision.gate}.`
    case 'again':
      return `No majority after ${formatSecondsWithUnit(decision.waitedMs, 'whole')}. I ask again.`
    default:
      return `${decision.promised === 0 ? 'I have no promise' : `My promise is ${decision.promised}`}. I ${
        decision.kind === 'no' ? 'say no to' : decision.kind
      } ${decision.ballot}.`
  }
}

const debrief = {
  bets: {
    accepted: (flight: number): string => `How many nodes have accepted a gate for flight ${flight} by now?`,
    howMany: ['None', 'A minority', 'A majority'],
    higher: (flight: number, promised: number): string =>
      `Your promise for flight ${flight} is ${promised}. Has anybody promised more?`,
    clients: 'Does a client wait at another node now?',
    noYes: ['No', 'Yes'],
  },
  decision: describeDecision,
  backoffSet: (min: string, max: string): string => `You set a rest of ${min} to ${max}.`,
  actual: {
    chosen: (gate: Gate): string => `${capitalize(gate)} was chosen.`,
    acceptedAny: (nodes: readonly string[]): string => `${formatNodes(nodes)} had accepted a gate.`,
    acceptedThis: (nodes: readonly string[]): string => `${formatNodes(nodes)} had accepted it.`,
    highestPromise: (ballot: number): string => `The highest promise was ${ballot}.`,
    yourPromise: (ballot: number): string =>
      ballot === 0 ? 'You had promised nothing.' : `Your promise was ${ballot}.`,
    rejectOnlyLower: 'Say no only to a lower number.',
    mustRejectLower: 'A lower number gets a no.',
    clientsAt: (nodes: readonly string[]): string => `${formatNodes(nodes)} had a client.`,
    attemptDuration: 'A try needs two trips there and back, with no higher number between them.',
    peer: ({ flight, accepted }: AcceptorState): string =>
      `Flight ${flight}: ${accepted === null ? 'no gate' : formatProposal(accepted)}.`,
  },
  scene: {
    disks: (flight: number): string => `what each node had accepted for flight ${flight}.`,
    majorities: (first: Choice, second: Choice): string =>
      `${formatList(first.nodes)} had chosen ${formatProposal(first)}. Then ${formatList(second.nodes)} chose ${formatProposal(second)}.`,
    membership: (choices: readonly Proposal[]): string =>
      choices.length === 0
        ? 'In neither majority.'
        : `In ${choices.length === 1 ? 'one majority' : 'both majorities'}: ${choices.map(formatProposal).join(', then ')}.`,
  },
  headlines: {
    ignoredReport: (gate: Gate, highest: Proposal) => [
      `You proposed ${gate}.`,
      `The highest report was ${highest.gate}.`,
    ],
    twoGates: (flight: number): string => `Now flight ${flight} has two gates.`,
    tooFewPromises: (gate: Gate, promises: number) => [`You proposed ${gate}.`, `Only ${promises} had promised.`],
    brokenPromise: (promised: number, ballot: number) => [`You promised ${promised}.`, `Then you accepted ${ballot}.`],
    prematureReply: (gate: Gate) => [`You told a client ${gate}.`, 'You had heard no majority.'],
    alreadyChosen: (requested: Gate, chosen: Gate) => [
      `Your client wanted ${requested}.`,
      `${capitalize(chosen)} was chosen already.`,
    ],
  },
  botLog: { entry: botLogEntry, notPersisted: 'I keep it in memory.' },
}

/** A position's briefing must not give away the mistake that the position invites. */
const positions = {
  twoGates: {
    intro: {
      title: 'Two gates are reported',
      brief:
        'Others have tried to choose the gate of flight 1 already. Nobody knows how far they got. Now a client asks A, and A cannot reach everybody. If you are A: get promises from a majority, read what they report, and propose a gate. Everybody else: promise and accept by the rules. A flight must never have two gates.',
      runbook: [
        {
          atMs: 0,
          cue: 'A hears south twice and west once. Its client wants north. Do not help: each choice teaches.',
        },
        { atMs: 45_000, cue: 'D and E are back. Ask what their disks held all the time.' },
      ],
    },
    closing: {
      legend: 'The disks at the start. 1: the promise. 2: what was accepted.',
      question: 'Two promises report south #12, and one reports west #15. Which gate may A propose?',
      answer:
        'Only west: the highest number counts, not the most reports. C, D and E had chosen west, and A heard only C. South was not chosen, or 15 would have been south too.',
    },
  },
  lateMessage: {
    intro: {
      title: 'A crash between two rivals',
      brief:
        'D and E both have a client for flight 1. They cannot hear each other, and each needs A for a majority. If you are A: answer their letters by the rules. Letters may be late, and you may crash. A crash empties your memory, but not your disk. A flight must never have two gates.',
      runbook: [
        { atMs: 0, cue: 'A promises 14 to D, then 15 to E. The proposal of D is held back.' },
        { atMs: 20_000, cue: 'A crashes. When it is back, the old proposal arrives. Ask what A still knows.' },
      ],
    },
    closing: {
      legend: 'The disks that the plan leads to. 1: the promise. 2: what was accepted.',
      question: 'A is back from a crash, and has accepted nothing. May it accept north #14?',
      answer:
        'No: its promise of 15 is on its disk. E trusted that promise, and proposed west. If A accepts, north is chosen. But west has the higher number, so a later try can choose west too.',
    },
  },
  outcome: {
    cell: (accepted: Report): string => (accepted === null ? '–' : `${accepted.gate}\u00a0#${accepted.number}`),
    lost: 'Struck out: another gate took its place.',
    decision: (message: Message, time: string): string =>
      'gate' in message
        ? `A ${message.kind === 'accept' ? 'proposed' : 'accepted'} ${message.gate} at ${time}.`
        : `A said no at ${time}.`,
    verdicts: {
      twoValues: 'Flight 1 got two gates.',
      harmlessViolation: 'A rule was broken. By luck flight 1 got no second gate.',
      safe: 'All kept the rules, and flight 1 got no second gate.',
      undecided: 'The round ended before A decided.',
    },
  },
}

export const english = {
  title: 'Which gate, for ever?',
  lesson,
  gates: { north: 'north', south: 'south', west: 'west' },
  view,
  drawing,
  buttons,
  refusals,
  misconceptions: {
    'my-value': 'A majority promised me, so I may propose what my client wants.',
    'one-is-enough': 'Somebody has accepted my gate. The others will too.',
    'ack-before-disk': 'I answer at once. The disk can wait.',
    'last-letter-wins': 'The letter that came last is the newest, so I accept it.',
    'any-gate': 'If nobody has accepted a gate, any gate will do.',
    'no-rest': 'The sooner I ask again, the sooner I win.',
  },
  rules: {
    'promise-plain': 'Promise a number from a later round: after 14 that is 21 or more.',
    'accept-plain': 'Accept the first gate of a flight, if its number is your promise.',
    promise: 'Promise a number that is not below your promise.',
    accept: 'Accept a gate whose number is not below your promise, whatever you accepted before.',
    no: 'Say no to a number below your promise.',
    prepare: 'When a client asks, ask all for promises, with a number above all that you have seen.',
    propose:
      'When a majority has promised, propose the reported gate with the highest number. If there is none, your client’s.',
    tell: 'When your gate is chosen, tell those who tried for the same flight.',
    answer: 'When a majority has accepted a gate with the same number, tell the client.',
    again: (time: DurationFormatter) =>
      `No majority when your ring ends (usually ${time('backoffMinMs')} to ${time('backoffMaxMs')})? Ask again, with a higher number.`,
  },
  invariants,
  facts,
  debrief,
  positions,
  metrics: { 'in-time': 'Answers in time', tries: 'Tries per client', recovery: 'Time to recover' },
}

/** The text of the mission in any language. */
export type PaxosText = TranslatedText<typeof english>
