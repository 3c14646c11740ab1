import { describe } from 'vitest'
import { needs } from '../needs.ts'
import { noBarriers } from './barriers.ts'
import { site } from './browser.ts'

describe.skipIf(needs('chromium'))('no page and no state has a barrier that axe-core knows', () => {
  noBarriers(site('axe'), ['aside', 'asking', 'solo', 'lesson', 'others', 'course', 'term'], 90)
})
