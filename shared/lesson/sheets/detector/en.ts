import type { SheetText } from '../worksheet.ts'
import type { Answers, Belief, CriterionCode, LinkState, PeerState } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'What can your node believe about one peer? Name these states. Then say for each arrow what triggers the transition.',
  prefillDescription: 'From your round it takes what your node believed about one peer.',
  rubric: {
    minimum: 'Two states, trusted and suspected, and an arrow each way.',
    target: 'Three states or more. Each arrow depends only on what the node can know.',
    excellent: 'A state for a peer that is back but lacks data. Or a timeout that grows when heartbeats are slow.',
  },
  criteria: {
    ways: ({ actual, isMet }) =>
      isMet ? 'into suspicion and back' : actual === 0 ? 'no way into suspicion yet' : 'no way back from suspicion',
    states: ({ actual, required, isMet }) =>
      isMet ? `${actual} states` : `${actual} ${actual === 1 ? 'state' : 'states'} (${required} for the target)`,
    loose: ({ actual, isMet }) =>
      isMet ? 'each state has a way in and out' : `${actual === 0 ? 'no' : 'not each'} state has a way in and out`,
    reasons: ({ actual, required }) =>
      actual === 0 ? 'no arrow says when' : `${actual} of ${required} arrows say when`,
    time: ({ isMet }) => (isMet ? 'a time with a unit' : 'no time with a unit yet'),
  },
  example: {
    states: ['trusted', 'suspected', 'replaced', 'catching up', '', ''],
    arrows: [
      { from: 0, to: 1, when: 'no new heartbeat for 20 s' },
      { from: 1, to: 0, when: 'a new heartbeat; the timeout gets longer' },
      { from: 1, to: 2, when: 'silent for 60 s' },
      { from: 2, to: 3, when: 'asks to come back' },
      { from: 3, to: 0, when: 'says that it has all data' },
    ],
  },
}

const timelineStates: { [state in Belief | PeerState | LinkState]: string } = {
  trusted: 'trusted',
  suspected: 'suspected',
  away: 'was down',
  runs: 'ran',
  crashed: 'crashed',
  paused: 'paused',
  open: 'open',
  cut: 'partitioned',
  held: 'held back',
  loses: 'some lost',
  delays: 'some late',
}

export const text = {
  ...common,
  about: (node: string, peer: string) => `What ${node} believed about ${peer}, and what was true.`,
  heartbeatsReceived: (node: string) => `${node} received`,
  believed: (node: string) => `${node} believed`,
  truth: (peer: string) => `${peer} actually`,
  link: (peer: string, node: string) => `link ${peer} to ${node}`,
  heartbeatCount: (count: number) => `${count} heartbeats`,
  horizon: (node: string) => `${node} could not see what is below the dashes.`,
  timelineStates,
  states: 'States: two for the minimum, three or more for the target',
  state: (number: number) => `State ${number}`,
  stateHints: ['such as: trusted', 'such as: suspected'],
  arrows: 'Arrows',
  from: 'From',
  to: 'To',
  when: 'When',
  whenHint: 'When? What does your node see?',
  ofArrow: (field: string, arrow: number) => `${field}, arrow ${arrow}`,
  addArrow: 'Add an arrow',
  arrowsFull: (max: number) => `There is room for ${max} arrows.`,
  removeArrow: 'Remove',
  drawnHere: 'Type your states. The page draws them here.',
  drawHere: 'Draw two to six states, and the arrows between them.',
  arrow: (from: string, to: string, when: string) => `From ${from} to ${to}: ${when}`,
  unfinished: 'Incomplete arrows:',
}
export type DetectorText = typeof text
