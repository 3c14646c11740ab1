import type { Translation } from '../../../i18n/catalogue.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    lessOrMore: ['Less', 'The same', 'More'],
    part: (peer: string, part: number): string => `${peer} is silent. It held ${part}. What does it hold now?`,
    balance: (balance: number): string => `You count ${balance} in the account. What is really in it?`,
    posts: 'Has another node taken a post that you do not have?',
    reach: 'Could you get a sure balance now?',
  },
  did: {
    pay: (amount: number, part: number): string => `You paid ${amount}, with a part of ${part}.`,
    borrow: (amount: number, peer: string): string => `You asked ${peer} for a loan of ${amount}.`,
    noMoney: (amount: number, part: number): string => `You refused to pay ${amount}, with a part of ${part}.`,
    sure: (balance: number, missing: number): string =>
      `You said “${balance}, sure” with ${missing === 0 ? 'all answers' : `${missing} ${missing === 1 ? 'answer' : 'answers'} missing`}.`,
    soFar: (balance: number): string => `You said “${balance}, so far”.`,
    noBalance: 'You refused to tell the balance.',
    turnAway: 'You turned a client away.',
    'hold-back': 'You held a reply back.',
    'show-all': 'You showed a reply without its post.',
    lendAndKeep: 'You lent money, and kept it in your part.',
    credit: (credit: number): string => `You let your node pay ${credit} beyond its part.`,
  },
  believed: {
    balance: (balance: number): string => `You counted ${balance}.`,
    part: (part: number): string => `You thought ${part} was yours.`,
    reply: 'You had only the reply.',
    chat: 'Your chat looked whole.',
  },
  was: {
    balance: (balance: number): string => `The account held ${balance}.`,
    overdrawn: (amount: number): string => `It was overdrawn by ${amount}.`,
    lentAway: (amount: number): string => `You had lent ${amount} away.`,
    part: (peer: string, part: number): string => `${peer} held ${part}.`,
    holds: (part: number): string => `It held ${part}.`,
    outOfReach: (peer: string): string => `${peer} was out of reach.`,
    reach: (count: number, nodes: number): string => `You could reach ${count} of ${nodes} nodes.`,
    posts: (count: number): string => `You lacked ${count} ${count === 1 ? 'post' : 'posts'}.`,
    couldWait: 'Nothing was cut: you could wait, and be sure.',
    allAnswered: 'All had answered: you could say “sure”.',
    timeForLoan: 'There was still time for a loan.',
    allCounted: 'It counted all that was finished before the question.',
    parentElsewhere: 'Its post was at another node.',
    neededNobody: 'That request needed no other node.',
    countedTwice: 'Two nodes counted the same money.',
    neverOverdrawn: 'So it could never overdraw the account.',
    mayOverdraw: (credit: number): string => `So it could overdraw the account by ${credit}.`,
  },
  botLog: {
    pay: (part: number, amount: number): string => `My part is ${part}. I pay ${amount}.`,
    sure: (told: number, peers: number): string => `${told} of ${peers} peers have answered. I say “sure”.`,
    soFar: (told: number, peers: number): string => `${told} of ${peers} peers have answered. I say “so far”.`,
    lend: 'A peer asks for a loan. What I lend leaves my part.',
    'lend-and-keep': 'A peer asks for a loan. I lend, and my part stays as it is.',
    'hold-back': 'A reply is here before its post. I show the rest.',
    'show-all': 'A reply is here before its post. I show what I have.',
    noPost: 'A client brings a post. I refuse it.',
    mute: 'My lists are on my disk. I send them to nobody.',
  },
}

export type DebriefWords = Translation<typeof debrief>
