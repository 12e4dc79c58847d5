// @ts-check
// Tells a project's owner about open reports.

import { brief, processId, time } from './api.js';
import { el, link } from './view.js';

/**
 * An OpenReport of project_status.proto.
 * @typedef {object} OpenReport
 * @property {{ kind: number, hash: string }} trial
 * @property {string} answerUntilMillis
 * @property {boolean} answered
 * @property {{ kind: number, hash: string }} [organisation]
 */

/** @param {OpenReport} report */
function answerCommand({ trial, organisation }) {
  const id = brief(processId(trial));
  return organisation
    ? `autonet proposal create ${brief(processId(organisation))} --title Answer --answer ${id} --text "YOUR ANSWER"`
    : `autonet jury evidence ${id} "YOUR ANSWER"`;
}

/** @param {OpenReport} report */
export const reportNotice = report => el('div', { class: 'notice' },
  el('p', {}, el('strong', {}, 'This project was reported, and can be banned. '), 'See ', link(processId(report.trial)), '.'),
  Number(report.answerUntilMillis)
    ? el('p', {}, report.answered ? 'The owner has answered, and can add more until ' : 'The owner can answer until ',
      el('time', {}, time(report.answerUntilMillis)), ' with ', el('code', {}, answerCommand(report)))
    : el('p', {}, 'The time to answer is over.'));
