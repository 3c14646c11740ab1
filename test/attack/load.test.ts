import { testAttacks } from './suite.ts'

testAttacks('load')
