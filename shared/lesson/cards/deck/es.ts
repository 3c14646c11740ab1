import { spanish as basics } from './basics/es.ts'
import { spanish as failure } from './failure/es.ts'
import { spanish as replication } from './replication/es.ts'
import { spanish as consistency } from './consistency/es.ts'
import { spanish as time } from './time/es.ts'
import { spanish as coordination } from './coordination/es.ts'
import { spanish as compared } from './compared/es.ts'
import { spanish as observability } from './observability/es.ts'
import { spanish as further } from './further/es.ts'

/** The Spanish text of all cards. */
export const spanish = {
  ...basics,
  ...failure,
  ...replication,
  ...consistency,
  ...time,
  ...coordination,
  ...compared,
  ...observability,
  ...further,
}
