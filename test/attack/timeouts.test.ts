import { testAttacks } from './suite.ts'

testAttacks('timeouts', { TIMEOUT_SCALE: '0.3' })
