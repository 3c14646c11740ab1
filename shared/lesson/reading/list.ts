import type { ReadingText } from '#text/lesson/reading'
import type { ConceptCardPart } from '../cards/registry.ts'
import type { SourceId } from './sources.ts'

/** Something to read or watch. The catalogue gives the section of the source and a guiding question. */
export interface ReadingItem {
  id: keyof ReadingText
  part: ConceptCardPart
  source: SourceId
  /** Estimated reading time for a non-native speaker of English. */
  minutes: number
  /** The URL of the section, if it has its own. */
  url?: string
}

/** The reading list, in the recommended order within each part. */
export const readings: readonly ReadingItem[] = [
  { id: 'reliable', part: 'basics', source: 'bailis-2014a', minutes: 25 },
  { id: 'stories', part: 'basics', source: 'kingsbury-2013', minutes: 10 },
  { id: 'github', part: 'basics', source: 'github-2018', minutes: 20 },
  { id: 'foundations', part: 'basics', source: 'kleppmann-2017', minutes: 120 },
  { id: 'backoff', part: 'failure', source: 'brooker-2019', minutes: 20 },
  { id: 'generals', part: 'failure', source: 'lamport-1982', minutes: 35 },
  { id: 'copies', part: 'replication', source: 'kleppmann-2017', minutes: 45 },
  { id: 'shards', part: 'replication', source: 'kleppmann-2017', minutes: 30 },
  { id: 'video', part: 'consistency', source: 'cap-video', minutes: 20 },
  { id: 'brewer', part: 'consistency', source: 'brewer-2012', minutes: 30 },
  { id: 'linearizable', part: 'consistency', source: 'kleppmann-2017', minutes: 45 },
  { id: 'jepsen', part: 'consistency', source: 'jepsen', minutes: 30 },
  { id: 'order', part: 'time', source: 'lamport-1978', minutes: 40 },
  { id: 'locks', part: 'coordination', source: 'kleppmann-2016', minutes: 25 },
  { id: 'raft', part: 'coordination', source: 'ongaro-2014', minutes: 45 },
  { id: 'paxos', part: 'coordination', source: 'lamport-2001', minutes: 25 },
  { id: 'tail', part: 'observability', source: 'dean-2013', minutes: 30 },
  {
    id: 'signals',
    part: 'observability',
    source: 'beyer-2016',
    minutes: 35,
    url: 'https://sre.google/sre-book/monitoring-distributed-systems/',
  },
  { id: 'spanner', part: 'further', source: 'corbett-2012', minutes: 10 },
  { id: 'dynamo', part: 'further', source: 'decandia-2007', minutes: 20 },
  { id: 'figma', part: 'further', source: 'wallace-2019', minutes: 25 },
]
