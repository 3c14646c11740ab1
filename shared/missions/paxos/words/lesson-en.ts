import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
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
