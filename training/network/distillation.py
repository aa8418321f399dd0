"""Mixes what the teachers predict together into the labels of a window."""

from dataclasses import replace

import torch
from torch import Tensor

from dataset import Outputs, Window
from learner import Learner
from losses import running_totals, span_means, span_probabilities

# The share of the labels in the targets of a role that is labelled.
LABEL_SHARE = 0.6


def taught(window: Window, teachers: list[Learner], outputs: Outputs) -> Window:
    scores = torch.stack([teacher.network.scores(teacher.read(window)) for teacher in teachers]).detach()
    roles = len(outputs.roles)
    span_scores = scores[:, :, : 3 * roles].unflatten(2, (roles, 3))
    predicted = torch.stack([span_probabilities(each)[1] for each in span_scores]).mean(0).clamp(0, 1)
    marks = window.marks.float()
    # A role that is labelled only in part keeps those labels.
    is_complete = window.complete[:, None] > 0
    is_labelled = is_complete | window.marks[:, :, 1:2]
    mixed = torch.where(is_labelled, LABEL_SHARE * marks + (1 - LABEL_SHARE) * predicted, predicted)
    totals = running_totals(scores.mean(0))
    values = []
    for role, columns in zip(outputs.owners, outputs.attributes.values(), strict=True):
        spans = likely_spans(mixed[:, role])
        values.append((spans, span_means(totals[:, columns], spans).softmax(1)))
    return replace(window, marks=mixed, complete=torch.ones(roles), taught=values)


def likely_spans(marks: Tensor) -> Tensor:
    """The first and last token of each span, from the probabilities of one role."""
    starts, inside = marks[:, 0] > 0.5, marks[:, 1] > 0.5
    edge = torch.tensor([False])
    first = inside & (starts | ~torch.cat([edge, inside[:-1]]))
    last = inside & (torch.cat([first[1:], edge]) | ~torch.cat([inside[1:], edge]))
    return torch.stack([first.nonzero()[:, 0], last.nonzero()[:, 0]], 1)
