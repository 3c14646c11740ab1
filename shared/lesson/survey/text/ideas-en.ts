import type { SurveyMisconception } from '../answer-key.ts'

/** Each misconception in one sentence, for instructors. */
export const misconceptionText: { readonly [Id in SurveyMisconception]: string } = {
  'silence-is-death': 'Silence means death.',
  'network-delivers': 'The network always delivers.',
  'failures-announce': 'Failures announce themselves.',
  'cap-always': 'CAP always applies.',
  'cap-menu': 'CAP is a menu.',
  'all-three': 'Good software has all three.',
  'copy-is-split': 'Copying is splitting.',
  'copies-share-writes': 'Copies share the writes.',
  'copy-is-backup': 'A copy is a backup.',
  'lower-is-cause': 'A lower number is a cause.',
  'counters-measure-time': 'Lamport clocks measure time.',
  'counters-say-nothing': 'Counters say nothing about order.',
  'stamps-are-true': 'Time stamps are the truth.',
  'clocks-equal': 'Clocks can be made equal.',
  'losses-noticed': 'Lost writes are noticed.',
  'silence-is-not-done': 'No answer means not done.',
  'sent-is-done': 'Sent means done.',
  'retry-is-harmless': 'Trying again does no harm.',
  'lock-stops-holder': 'A lock stops its old holder.',
  'checked-is-safe': 'Checked once is safe.',
  'pause-is-felt': 'A node feels its own pause.',
  'page-as-one-server': 'The page is as good as one server.',
  'chances-add': 'Chances add up.',
  'average-decides': 'The average decides.',
}
