import { describeContract } from '../contract/index.ts'

describeContract('logical-clocks')
