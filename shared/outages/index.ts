import { cloudflare2020 } from './cloudflare-2020.ts'
import { dynamodb2015 } from './dynamodb-2015.ts'
import { github2010 } from './github-2010.ts'
import { github2018 } from './github-2018.ts'
import { hbase2312 } from './hbase-2312.ts'
import type { Outage } from './outage.ts'
import { scyllaClock } from './scylla-clock.ts'
import { twilio2013 } from './twilio-2013.ts'

export type { Outage, OutageVersion } from './outage.ts'

/** The real outages. Never remove one or change its id, because saved lessons name them. */
export const outages: readonly Outage[] = [
  github2010,
  twilio2013,
  dynamodb2015,
  scyllaClock,
  hbase2312,
  cloudflare2020,
  github2018,
]

export const findOutage = (id: string): Outage | undefined => outages.find(outage => outage.id === id)
