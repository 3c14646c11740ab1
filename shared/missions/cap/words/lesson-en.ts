import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Your node runs a bank and a chat. All nodes share one account: each holds a part, and lends from it. While the network works, CAP makes you give up nothing: wait a moment, and be sure. Only a partition makes you choose: answer now, or refuse. The price is on the key.',
  ruleCard: {
    title: 'Rules of the account',
    rules: [
      { strong: 'Pay from your own part.', rest: 'That is safe, in a partition too.' },
      { strong: 'Too little? Borrow', rest: 'from a peer that you hear. If none can lend, refuse.' },
      { strong: 'No cut? CAP takes nothing.', rest: 'Wait until all have answered: that is “sure”.' },
      { strong: 'A peer is silent? Mark it', rest: '“so far”, unless refusing costs less.' },
      { strong: 'The chat goes on.', rest: 'Hold a reply back until its post is here.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'CAP asks its question only during a partition. With a whole network, “sure” costs only a short wait.',
      question: 'No link is broken. What does CAP make this bank give up?',
      answers: ['Nothing', 'Some answers', 'Being sure', 'One of three, as we choose'],
    },
    {
      atMs: 12_000,
      cue: 'Cut the cluster in halves. The bank degrades: it pays less, and marks its balances. The chat goes on.',
      faultType: 'partition',
      question: 'You are cut off. Which request can you not serve, whatever you hold?',
      answers: ['A deposit', 'A small withdrawal', 'A sure balance', 'A post'],
    },
    {
      atMs: 85_000,
      cue: 'The cut has healed, and the nodes reconcile. Each list has one writer, so the longer copy is right.',
      question: 'Both sides paid and took posts. Whose work is thrown away?',
      answers: ['That of the smaller side', 'The older work', 'Nobody’s'],
    },
    {
      atMs: 145_000,
      cue: 'Cut one node off. It has no majority, and still pays from its part.',
      faultType: 'partition',
    },
    {
      atMs: 220_000,
      cue: 'Halves again. Then change the prices and play once more: with refusals at 5 and mistakes at 2, it pays to pay everybody.',
      faultType: 'partition',
      question: 'A cash machine is cut off from its bank. A client wants 20. What should it do?',
      answers: ['Always refuse', 'Always pay', 'Pay up to a limit'],
    },
  ],
  questions: [
    {
      question: 'The bank refused clients while the account had money. What did it get for that?',
      facts: 'unpaid',
      answers: ['No overdraft, ever', 'Faster answers', 'Fewer messages', 'Nothing'],
    },
    {
      question: 'When was “sure” impossible, however long a node waited?',
      facts: 'fresh-or-marked',
      answers: ['Always', 'Only during a partition', 'Only on the smaller side', 'Never'],
    },
    {
      question: 'Dynamo takes writes on both sides of a partition, and reconciles them later. What did the same here?',
      facts: 'chat-open',
      answers: ['The chat', 'The sure balance', 'The loans'],
    },
    {
      question: 'Kafka can be set to refuse a write when too few copies are in sync. What is most like that here?',
      facts: 'no-overdraft',
      answers: ['Refusing to pay without a loan', 'Saying “so far”', 'Taking every post'],
    },
    {
      question: 'What did the chat give up, to stay open?',
      facts: 'reply-after-parent',
      answers: ['Showing the newest posts', 'The order of post and reply', 'Some posts, for ever'],
    },
  ],
  glossary: {
    CAP: 'During a partition a system cannot both answer at every node and act like one copy. Without one it can.',
    partition: 'A cut in the network: some nodes run, but cannot reach each other.',
    available: 'Every node that runs gives a real answer. A refusal is none.',
    degrade: 'To offer less during a fault, and not stop altogether.',
    mark: 'To tell the client that an answer may be old.',
    reconcile: 'To bring copies together again after they went apart.',
    overdraft: 'More was paid out than the account held.',
    escrow: 'Each node gets a part of an amount, and may spend that part without asking.',
  },
}
