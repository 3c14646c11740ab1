import { describeContract } from '../contract/index.ts'

describeContract('replicated-log')
