import { describeContract } from '../contract/index.ts'

describeContract('exactly-once')
