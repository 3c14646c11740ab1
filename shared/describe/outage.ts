import { texts } from '#text/outages'
import { findOutage } from '../outages/index.ts'
import { fail } from '../sim/model/assert.ts'

/** Returns an outage's title, story, cure and simplification. Throws for an unknown id. */
export const describeOutage = (id: string) => texts.stories[findOutage(id)?.id ?? fail(`no outage ${id}`)]
