import type { SurveyMisconception } from '../answer-key.ts'

/** Each misconception in one sentence, for instructors. */
export const misconceptionText: { readonly [Id in SurveyMisconception]: string } = {
  'silence-is-death': 'A silent node has crashed.',
  'network-delivers': 'The network always delivers.',
  'failures-announce': 'Failures announce themselves.',
  'cap-always': 'CAP always applies.',
  'cap-menu': 'CAP means picking any two of three.',
  'all-three': 'Good software has all three.',
  'copy-is-split': 'Replication is the same as sharding.',
  'copies-share-writes': 'Replicas share the write load.',
  'copy-is-backup': 'A replica is a backup.',
  'lower-is-cause': 'A lower Lamport timestamp implies causality.',
  'counters-measure-time': 'Lamport clocks measure time.',
  'counters-say-nothing': 'Lamport clocks say nothing about order.',
  'stamps-are-true': 'Timestamps give the true order.',
  'clocks-equal': 'Clocks can be perfectly synchronised.',
  'losses-noticed': 'Lost writes are noticed.',
  'silence-is-not-done': 'No answer means not done.',
  'sent-is-done': 'Sent means done.',
  'retry-is-harmless': 'Retrying is always safe.',
  'lock-stops-holder': 'A lock stops its old holder.',
  'checked-is-safe': 'Checking the lease before a write is enough.',
  'pause-is-felt': 'A node notices when it is paused.',
  'page-as-one-server': 'A page is slow as rarely as one server is.',
  'chances-add': 'Probabilities add up.',
  'average-decides': 'Only the average latency matters.',
}
