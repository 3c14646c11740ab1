import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Your cluster keeps one list of commands: the log. The leader adds each request as an entry and sends it to all. An entry is safe only when it is committed. Until then, a new leader may cut it off. As follower, check that entries fit, and vote with care. As leader, decide what is committed.',
  ruleCard: {
    title: 'Rules of the log',
    rules: [
      { strong: 'Take entries', rest: 'if you have the one before them, with the same term. If not, say no.' },
      { strong: 'Cut only what differs:', rest: 'same index, another term.' },
      { strong: 'Vote once a term,', rest: 'for a log with a higher last term, or the same and no shorter.' },
      { strong: 'Commit', rest: 'an entry of your own term that a majority has.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'The logs are empty. The first leader begins with an empty entry, then each request becomes one.' },
    {
      atMs: 28_000,
      cue: 'Lose some letters of the leader.',
      faultType: 'loss',
      question: 'Your log ends at entry 3, and entry 5 arrives. What do you do?',
      answers: ['Take it as entry 4', 'Take it, and leave a hole', 'Say no', 'Start an election'],
    },
    {
      atMs: 64_000,
      cue: 'Cut the leader off, with a minority. It goes on appending.',
      faultType: 'partition',
      question: 'The other side elects a leader. What becomes of the new entries of the old one?',
      answers: ['They are merged in', 'They are cut off', 'They are committed later', 'They move to the end'],
    },
    { atMs: 118_000, cue: 'The cut has healed. Look at the logs of the minority: who loses entries?' },
    {
      atMs: 140_000,
      cue: 'Let letters overtake each other. A late letter must not shorten a log: the leader has counted the rest.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Cut one follower off. It will come back with a high term and a short log.',
      faultType: 'partition',
      question: 'It has the highest term of all, and asks for your vote. What decides?',
      answers: ['Its term', 'The end of its log', 'Who asked first', 'How long it was away'],
    },
    {
      atMs: 234_000,
      cue: 'Cut the power of all.',
      faultType: 'power-cut',
      question: 'All nodes forget how far the log was committed. Is a committed entry lost?',
      answers: ['Yes, all are', 'Only the last one', 'No, the next leader has them'],
    },
  ],
  questions: [
    {
      question: 'Entries were cut off in this round. With good play, what had their clients been told?',
      facts: 'cut-off',
      answers: ['That it was done', 'That it had failed', 'Nothing yet'],
    },
    {
      question:
        'One log has 9 entries and last term 3. Another has 8 entries and last term 4. Which is more up to date?',
      facts: 'leader-completeness',
      answers: ['The one with 9 entries', 'The one with last term 4', 'Neither'],
    },
    {
      question: 'You lead term 4. An entry of term 2 is on a majority of disks. When is it committed?',
      facts: 'no-lost-commit',
      answers: ['Now', 'With a later entry of term 4', 'When the leader of term 2 says so', 'Never'],
    },
    {
      question: 'A read changes nothing. Why did it go through the log?',
      facts: 'linearizable',
      answers: ['To count the reads', 'The leader may be replaced', 'To make it faster', 'Followers need the value'],
    },
  ],
  glossary: {
    log: 'A list of commands in one order. Nodes that apply the same list end in the same state.',
    entry: 'One command in the log, with the term of the leader that added it.',
    index: 'The place of an entry in the log, counted from 1.',
    committed: 'Safe for ever: every later leader will have this entry.',
    'state machine': 'What the commands act on: here the values of x and y.',
    'consistency check': 'A follower takes entries only if it has the entry before them, with the same term.',
    'empty entry': 'The first entry of a new leader. When it is committed, so is all that came before. Also: no-op.',
    Raft: 'A consensus algorithm in which an elected leader copies its log to the other nodes.',
  },
}
