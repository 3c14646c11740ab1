import { describe } from 'vitest'
import { isMissing } from '../needs.ts'
import { testAccessibility } from './accessibility.ts'
import { setUpApp } from './browser.ts'

describe.skipIf(isMissing('chromium'))('accessibility (axe-core), full tour', () => {
  testAccessibility(setUpApp('axe'), ['aside', 'asking', 'solo', 'lesson', 'others', 'course', 'term'], 90)
})
