import { describe } from 'vitest'
import { needs } from '../needs.ts'
import { noBarriers } from './barriers.ts'
import { site } from './browser.ts'

describe.skipIf(needs('chromium'))('accessibility (axe-core), full tour', () => {
  noBarriers(site('axe'), ['aside', 'asking', 'solo', 'lesson', 'others', 'course', 'term'], 90)
})
