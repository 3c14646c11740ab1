import { testAttacks } from './suite.ts'

testAttacks('browser')
