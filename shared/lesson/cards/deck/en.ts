import { english as basics } from './basics/en.ts'
import { english as failure } from './failure/en.ts'
import { english as replication } from './replication/en.ts'
import { english as consistency } from './consistency/en.ts'
import { english as time } from './time/en.ts'
import { english as coordination } from './coordination/en.ts'
import { english as compared } from './compared/en.ts'
import { english as observability } from './observability/en.ts'
import { english as further } from './further/en.ts'

/** The English text of all cards. */
export const english = {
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
