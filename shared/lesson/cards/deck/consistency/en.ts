import type { DeckPartText } from '../../card.ts'

export const english = {
  cap: {
    idea: ['In a partition, a node can be available', 'or consistent, but not both.'],
    speakerNotes:
      'Without a partition, CAP forces no choice. During one, you choose separately for each kind of request.',
    question: 'A cash machine is cut off from its bank. You want 20. What should it do?',
    answer: 'Each option has a cost. Many machines pay up to a limit, and the bank settles later.',
    vote: {
      options: ['Pay any amount', 'Refuse', 'Pay, up to a limit', 'Wait until the bank answers'],
      correctOption: null,
    },
    commonResponses: [
      { response: 'We choose two of three.', reply: 'Nobody can choose “no partitions”. Partitions happen.' },
      {
        response: 'Our database has all three.',
        reply: 'Ask what it does in a partition. Which requests does it refuse, and which answers may be stale?',
      },
    ],
    sources: { 'gilbert-2002': '', 'brewer-2012': 'the cash machine' },
    summary:
      'A partition between A and B. A bank holds 100, and on both sides a client says take 80: A says ok, B says not now. In a chat both sides get a message, and both say sent.',
    labels: {
      bank: 'Bank',
      holds: 'holds 100',
      take: 'take 80',
      ok: 'ok',
      notNow: 'not now',
      chat: 'Chat',
      lunch: 'Lunch?',
      hungry: 'Hungry?',
      sent: 'sent',
    },
  },
  degrade: {
    idea: ['In a partition, decide per kind of request:', 'serve, wait, or serve and repair later.'],
    speakerNotes: 'Decide this before the partition. During it nobody has time to ask the product owner.',
    question: 'The partition heals. Both sides changed one cart. Which cart is right?',
    answer: 'Neither alone. Merge them: keep what either side added, and ask the client where the two disagree.',
    vote: { options: ['The newer one', 'The one from the larger side', 'Neither alone'], correctOption: 2 },
    commonResponses: [
      { response: 'The newest cart wins.', reply: 'By whose clock? And the other change is lost silently.' },
      {
        response: 'Then stop everything in a partition.',
        reply: 'A price list that is an hour old harms few clients. Stop only what can violate an invariant.',
      },
    ],
    sources: { 'brewer-2012': '', 'decandia-2007': 'the cart' },
    summary:
      'A partition between A and B. Three requests: read the price, add to cart, pay. Beside each are three empty boxes: serve, wait, repair later.',
    labels: {
      price: 'read the price',
      cart: 'add to cart',
      pay: 'pay',
      goOn: 'serve',
      wait: 'wait',
      repair: 'repair later',
    },
  },
} satisfies DeckPartText
