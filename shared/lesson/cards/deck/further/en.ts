import type { DeckPartText } from '../../card.ts'

export const english = {
  truetime: {
    idea: ['A clock that knows its greatest error', 'can wait until the doubt is over.'],
    speakerNotes:
      'Three questions for a seller of “exact order, worldwide, in 5 ms”: whose clock, which majority, and what happens in a cut? Light in a glass fibre needs at least 57 ms from Paris to New York and back.',
    question: 'Your clock is wrong by 4 ms at most. When is 12:00 surely past?',
    answer:
      'When it shows more than 4 ms after 12:00. Spanner stamps a write with the latest time that it can be now, so it waits about twice the error before it answers.',
    vote: {
      options: [
        'When it shows 12:00',
        'When it shows more than 4 ms after 12:00',
        'Only when it shows 8 ms after 12:00',
        'Never',
      ],
      correctOption: 1,
    },
    commonResponses: [
      { response: 'Atomic clocks solve it.', reply: 'They make the doubt small. The waiting does the rest.' },
      {
        response: 'So Spanner beats CAP.',
        reply: 'No, in a cut the side without a majority cannot write. Google’s own network makes cuts rare.',
      },
    ],
    sources: { 'corbett-2012': 'sections 3 and 4', 'brewer-2017': '' },
    summary:
      'Two lines of time. On each, the events x and y are bars from their earliest to their latest time. On the first the bars overlap, and their order is in doubt. On the second there is a gap, and x came first.',
    labels: {
      overlap: 'They overlap',
      doubt: 'the order is in doubt',
      gap: 'A gap',
      sure: 'x came first',
      earliest: 'earliest',
      wait: 'wait',
      latest: 'latest',
    },
  },
  crdt: {
    idea: ['Choose data that can be merged in any order,', 'with the same result for everybody.'],
    speakerNotes: 'Nobody waits for anybody. The price is paid in the design of the data.',
    question: 'Only one list has milk. Was it removed here, or added there?',
    answer:
      'The two lists alone cannot tell. Each added item needs a name of its own, and each side must remember which names it has known.',
    vote: { options: ['A added it', 'B removed it', 'The two lists cannot tell'], correctOption: 2 },
    commonResponses: [
      { response: 'Figma works like that.', reply: 'It borrows ideas from CRDTs, but one server decides the order.' },
      {
        response: 'Then we never need a majority.',
        reply: 'A merge alone cannot keep “only one” or “never below zero”.',
      },
    ],
    sources: { 'shapiro-2011': '', 'wallace-2019': '', 'bailis-2014b': '' },
    summary: 'A cut between A and B, each with a shopping list. A has milk, eggs and bread. B has eggs and bread.',
    labels: { list: 'Shopping list', milk: 'milk', eggs: 'eggs', bread: 'bread' },
  },
  kafka: {
    idea: ['A message can come twice.', 'Its effect can still count once.'],
    speakerNotes:
      'There is no magic here. Each message has a number. A message whose number was seen before is dropped. Messages that belong together are written together, or not at all.',
    question: 'A Kafka program mails each buyer. Can a buyer get two mails?',
    answer:
      'Yes. Kafka makes the effect count once where input and output are both in Kafka, in one transaction. A mail is outside, and needs its own key.',
    vote: { options: ['Yes', 'No: Kafka says exactly once', 'Only if Kafka has a bug'], correctOption: 0 },
    commonResponses: [
      {
        response: 'Exactly once is impossible.',
        reply:
          'No sender can be sure that a message arrives exactly once. A receiver can make sure that it counts once.',
      },
      {
        response: 'The old program is gone.',
        reply:
          'Perhaps it only paused. The new one gets a higher number, and Kafka refuses the old one. That is fencing.',
      },
    ],
    sources: { kafka: '“Message delivery semantics”', 'kip-98': '' },
    summary: 'A sends the message with number 3 twice to B. The log of B has the entries 1, 2 and 3, each once.',
    labels: { log: 'The log of B' },
  },
  dynamo: {
    idea: ['Take every write, even in a cut.', 'Put the versions together when somebody reads.'],
    speakerNotes:
      'Amazon wanted a cart that always takes one more item. Cassandra took over much of the design, but keeps the value with the latest time.',
    question: 'You took a book out of your cart. Later it is back. Why?',
    answer:
      'Two versions were merged, and the merge kept whatever was in either. Amazon accepted that, so that no added item is lost.',
    vote: null,
    commonResponses: [
      {
        response: 'R + W above N makes it exact.',
        reply: 'In Dynamo other nodes stand in for those that cannot be reached, so the groups may not meet.',
      },
      {
        response: 'That is DynamoDB.',
        reply: 'No, DynamoDB has a leader for each group of copies, elected with Paxos.',
      },
    ],
    sources: { 'decandia-2007': 'sections 4.4 to 4.6', cassandra: '', 'elhemali-2022': '' },
    summary:
      'A client asks for a cart and gets two answers. From A: book and lamp, with the vector 2 1. From B: lamp and pen, with the vector 1 2.',
    labels: { cart: 'my cart?', first: 'book, lamp', second: 'lamp, pen', vector: 'vector' },
  },
} satisfies DeckPartText
