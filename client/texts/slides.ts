import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the slides between rounds, apart from the concept cards. */
export const english = {
  join: (hostname: string): string => `Join at ${hostname} with`,
  blank: 'The projector is blank.',
  sheet: {
    kicker: 'Worksheet',
    onScreen: 'It is on your screen.',
    question: (n: number): string => `Answer question ${n}.`,
    left: 'left',
    over: 'Time is up. Hand in what you have.',
    submittedCount: (count: number): string => `${count} handed in`,
    open: 'Open the sheet',
    saved: 'It opens in a new tab. What you type is saved.',
  },
  sentences: {
    title: 'Takeaways',
    all: [
      'Every guarantee costs time, money or work.',
      'Replicas survive a crash; shards add capacity.',
      'CAP applies in a partition: which requests proceed?',
      'Logical clocks order causes first; wall clocks cannot.',
      'Tail latency decides how a service feels.',
    ],
  },
  terms: {
    title: 'Which word is not clear yet?',
    more: 'All terms are on your screen.',
    open: 'Look up a term',
    /** Spelled as in the glossary. */
    key: ['quorum', 'lease', 'replication', 'shard', 'partial failure', 'eventual consistency'],
  },
  home: {
    title: 'Homework',
    nothing: 'Nothing today. Thank you for playing.',
    where: (address: string): string => `On your screen, and later at ${address}`,
    bookmarkHint: 'Open each sheet now and keep its address. At home, use the same browser.',
  },
  demo: {
    title: 'A cluster of bots',
    note: 'You see everything. Each node sees only what reaches it.',
  },
  student: {
    label: 'From your instructor',
    hide: 'Back to my page',
    show: 'Back to the lesson',
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/slides.ts')).texts
