/** Charts of failovers and of failure detectors against a swept parameter, such as the lease or the packet loss. */
import { defineSweepChart } from '../../../reports/charts/toolkit.js';

export const failovers = defineSweepChart({
  name: 'failovers',
  title: 'Failovers',
  question: 'How long does a failover take, and how often is a live leader replaced?',
  howToRead:
    'Lower is better in both panels. A failover is false if the old leader had not crashed or shut down.',
  needs: 'a swept number, and a leader election with failovers',
  form: 'curves',
  metrics: [
    { name: 'mean failover time', at: 'failover', isInTitle: true },
    {
      name: 'number of false failovers',
      heading: 'False failovers per run',
      at: 'false-failovers',
      isInTitle: true,
    },
  ],
});

export const detectorsChart = defineSweepChart({
  name: 'failure-detectors',
  title: 'Failure detectors',
  question: 'How fast is each failure detector, how often is it wrong, and what does it cost?',
  howToRead:
    'Lower is better in every panel. Detection lasts from the failure to the first verdict, and dissemination from the first verdict to the last. A short detection time is useful only if there are few false positives.',
  needs: 'a membership model with a failure, and a swept number such as the packet loss',
  form: 'curves',
  metrics: [
    { name: 'number of false positives per run', at: 'false-positives', isInTitle: true },
    { name: 'detection time', at: 'detection', isInTitle: true },
    { name: 'dissemination time', at: 'dissemination' },
    { name: 'messages per node and second', at: 'message-rate' },
  ],
});
