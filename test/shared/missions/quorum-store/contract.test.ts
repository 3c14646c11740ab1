import { describeContract } from '../contract/index.ts'

describeContract('quorum-store')
